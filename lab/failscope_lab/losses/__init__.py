"""Real failovers, in which the lost commits that failscope counts are compared with the two databases."""
