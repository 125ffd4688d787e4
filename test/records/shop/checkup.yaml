# Two runs of the example shop: without a fault, and while payments answers 503.
command: checkup shop --only payments-failing
