"""The further studies: one package each, declared by its study.yaml."""
