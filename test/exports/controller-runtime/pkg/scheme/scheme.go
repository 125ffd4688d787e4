package scheme

import (
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Builder registers nothing, since the validator decodes straight into a Workflow.
type Builder struct{ GroupVersion schema.GroupVersion }

func (*Builder) Register(...runtime.Object) {}

func (*Builder) AddToScheme(*runtime.Scheme) error { return nil }
