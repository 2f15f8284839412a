"""Print a corpus of the default task's passages and of MedMCQA's questions as chats, as JSON Lines.

About a third of the rows are chats. Run this in a folder where a score has downloaded the data.
"""

import json

import pandas as pd

from quorum.benchmark.task import corpus, folder

abstracts, questions = (pd.read_parquet(f"resources/retrieved/{name}.parquet") for name in ("texts", "questions"))
for passage in corpus.list_downloaded(folder.read_default(), abstracts, questions):
    print(json.dumps({"text": passage}))
asked = questions[questions["source"].str.startswith("medmcqa")]
for question, options, answer in zip(asked["question"], asked["options"], asked["answer"], strict=True):
    turns = {"user": question, "assistant": json.loads(options)[answer]}
    print(json.dumps({"messages": [{"role": role, "content": content} for role, content in turns.items()]}))
