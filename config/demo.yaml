# A simulated campaign for the monitor: quorum run monitor --configfile config/demo.yaml

monitor:
  simulate: 40
  until_idle: 10
