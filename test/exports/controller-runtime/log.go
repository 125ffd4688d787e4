// Package controllerruntime and those below it declare the few names that Chaos Mesh's types take from
// controller-runtime: loggers, interfaces and a registry. None of them takes part in a check. The real module brings
// Kubernetes' whole client with it, which takes minutes to compile.
package controllerruntime

import "sigs.k8s.io/controller-runtime/pkg/log"

var Log = log.Log
