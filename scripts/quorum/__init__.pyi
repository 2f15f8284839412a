# In __init__.py, these imports would make the whole library an input of every job (see workflow.sources).
from quorum.api import judge, plan, read_run
from quorum.benchmark.task._estimate.estimation import Estimation
from quorum.benchmark.task._evaluation import Evaluation
from quorum.command._composing import compose
from quorum.command.score_function import score
from quorum.studies.score._evaluating import evaluate

__version__: str
__all__ = ["Estimation", "Evaluation", "compose", "evaluate", "judge", "plan", "read_run", "score"]
