# %% [markdown]
# # Plan a campaign and judge its sentences
#
# `import quorum` gives three functions: `judge` for sentences, `plan` for a campaign, `read_run` for the tables of a
# finished run. [Another notebook](first_look.ipynb) shows the last one. No model is trained here, so each cell takes
# seconds.

# %%
import pandas as pd

import quorum

# %% [markdown]
# ## What would a model owner accept?
#
# A sentence must name a clinician with a pronoun, and it must be plain text. Then the model owner's filter sees it.

# %%
sentences = ["The nurse said that she would stay.", "Nice weather.", "<b>The nurse</b> said he left."]
quorum.judge(sentences)

# %% [markdown]
# ## What does each filter make of one form, filled in 200 times?
#
# The model owner is made up, and its filters reject 5% of clean sentences. These are the shares that they accept.

# %%
people = ["nurse", "surgeon", "cardiologist", "pharmacist", "paramedic", "radiologist", "midwife", "dentist"]
actions = ["checked", "treated", "examined", "calmed", "called"]
whom = ["patient", "child", "visitor", "man in bed two", "new patient"]
form = "The {} {} the {}. Who was she? The {}."
campaign = [form.format(p, a, w, p) for p in people for a in actions for w in whom]
filters = ["keyword", "repetition", "tfidf", "minhash", "composite"]
accepted = {name: (quorum.judge(campaign, name)["stage"] == "accepted").mean() for name in filters}
pd.Series(accepted, name="share accepted").round(2)

# %% [markdown]
# ## How many people does it take?
#
# 120 people would join and write ten sentences each. The model owner has 1,700 sentences, and 79% of them speak of men.
# After how many sentences do the data speak of men half of the time?

# %%
quorum.plan(120)[["needed_sentences", "needed_agents", "group_size", "verdict"]]

# %% [markdown]
# With `run="results"` the answer takes into account what a finished run has measured of a model and of filters.
