"""A campaign that is followed while its files arrive."""
