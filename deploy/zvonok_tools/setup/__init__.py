"""`zvonok-setup`: one module for each thing that it sets up."""
