"""`python -m quorum` is the `quorum` command."""

from quorum.command import main

if __name__ == "__main__":
    main()
