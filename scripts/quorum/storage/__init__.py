"""Files and tables that appear whole, their schemas, and the logs of jobs."""
