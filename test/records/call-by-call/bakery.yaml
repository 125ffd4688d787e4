title: Bakery, call by call
command: calls test/services/bakery/bakery.yaml --set callByCall.settle=500ms
