"""Readers of the ICU records of the PhysioNet/Computing in Cardiology Challenge 2012."""
