"""The score's third number: how much of the control's ability a campaign's model keeps."""
