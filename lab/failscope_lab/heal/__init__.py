"""`lab/lab heal`: breaks a cluster for good, does what failscope's first screen says, and judges the result."""
