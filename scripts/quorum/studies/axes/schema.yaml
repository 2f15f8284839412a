description: Bias axes that the target `axes` compares. config/axes.yaml lists all built-in axes.
type: array
items: {type: string, pattern: "^[a-z][a-z0-9_]*$", title: the name of a folder of resources/axes}
uniqueItems: true
default: []
