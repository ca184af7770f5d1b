package relations

import "testing"

func TestIsSlip(t *testing.T) {
	for names, want := range map[[2]string]bool{
		{"db-logn", "db-login"}: true, {"rds-secrets", "rds-secret"}: true, {"jut-auth", "jwt-auth"}: true, {"sclaer", "scaler"}: true,
		{"REDUS_URL", "REDIS_URL"}: true, {"shop", "shop"}: false, {"web-1", "web-2"}: false, {"db-ro", "db-rw"}: false,
		{"shop-dev", "shop-prd"}: false, {"zone-a", "zone-b"}: false, {"web", "web2"}: false, {"", "a"}: false,
	} {
		if isSlip(names[0], names[1]) != want || isSlip(names[1], names[0]) != want {
			t.Errorf("%q: want %t", names, want)
		}
	}
}
