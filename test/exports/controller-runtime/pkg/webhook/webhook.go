package webhook

import (
	"context"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

type CustomDefaulter interface {
	Default(context.Context, runtime.Object) error
}

type CustomValidator interface {
	ValidateCreate(context.Context, runtime.Object) (admission.Warnings, error)
}
