package client

import "k8s.io/apimachinery/pkg/runtime"

type Object = runtime.Object
