"""Columns that tables of the minority study share."""

PEOPLE = "dataset string, learner string"
ACTION = "method string, knowledge string"
FILTERED = "method string, defense string, strength string, alpha float, flips int"
SIGNAL = "signal string, alpha float"
STRUCTURAL = "learner string, method string, isolation float, alpha float, flipped_share float, highest_success float"
FAIRNESS = "error float, eqod float, sp float, tpr_gap float, fpr_gap float, eqod_chance float?+"
