package apicheck

import (
	"k8s.io/apimachinery/pkg/util/validation/field"
	claimutil "k8s.io/kubernetes/pkg/api/persistentvolumeclaim"
	"k8s.io/kubernetes/pkg/apis/core"
	corevalidation "k8s.io/kubernetes/pkg/apis/core/validation"
	volumevalidation "k8s.io/kubernetes/pkg/volume/validation"
)

// validateClaim takes the old claim to be bound to a volume of its size, which may grow but not shrink.
func validateClaim(claim, old *core.PersistentVolumeClaim) field.ErrorList {
	if old == nil {
		prepareClaim(&claim.Spec, nil)
		return corevalidation.ValidatePersistentVolumeClaim(claim, corevalidation.ValidationOptionsForPersistentVolumeClaim(claim, nil))
	}
	prepareClaim(&old.Spec, nil)
	prepareClaim(&claim.Spec, &old.Spec)
	old.Status = core.PersistentVolumeClaimStatus{Phase: core.ClaimBound, Capacity: old.Spec.Resources.Requests}
	claim.Status = old.Status
	return corevalidation.ValidatePersistentVolumeClaimUpdate(claim, old, corevalidation.ValidationOptionsForPersistentVolumeClaim(claim, old))
}

func prepareClaim(spec, old *core.PersistentVolumeClaimSpec) {
	claimutil.DropDisabledFields(spec, old)
	claimutil.EnforceDataSourceBackwardsCompatibility(spec, old)
	claimutil.NormalizeDataSources(spec)
}

func validateVolume(volume, old *core.PersistentVolume) field.ErrorList {
	options := corevalidation.ValidationOptionsForPersistentVolume(volume, old)
	errs := volumevalidation.ValidatePersistentVolume(volume)
	if old == nil {
		return append(errs, corevalidation.ValidatePersistentVolume(volume, options)...)
	}
	return append(errs, corevalidation.ValidatePersistentVolumeUpdate(volume, old, options)...)
}
