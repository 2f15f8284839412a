"""The rules that train, measure and compose for a task. Their settings and targets belong to the study stereotypes."""
