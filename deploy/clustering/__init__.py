"""`deploy/cluster`: an installation on several machines, which are network namespaces of this one, and the trials on it."""
