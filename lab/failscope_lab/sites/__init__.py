"""`lab/lab chaos --site`: a cluster among other applications, with parallel proxies and several clients."""
