"""What a job tells, and to which run it belongs. No result depends on it, so an edit reruns nothing."""
