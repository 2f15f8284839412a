# A simulated campaign for the monitor: quorum run monitor --configfile config/demo.yaml

goal: share # the simulated contributors write against the injected bias

monitor:
  simulate: 40
  until_idle: 10
