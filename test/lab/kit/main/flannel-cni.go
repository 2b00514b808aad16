// A stand-in for Flannel's CNI plugin in dual-stack scenarios: the one that the kit can build knows only IPv4.
// It runs the bridge plugin with the node's ranges, which flanneld has written to subnet.env.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
)

type object = map[string]any

func main() {
	if err := run(); err != nil {
		if _, reported := err.(*exec.ExitError); !reported {
			json.NewEncoder(os.Stdout).Encode(object{"cniVersion": "0.3.1", "code": 999, "msg": err.Error()})
		}
		os.Exit(1)
	}
}

func run() error {
	var config object
	if err := json.NewDecoder(os.Stdin).Decode(&config); err != nil {
		return err
	}
	bridge, _ := config["delegate"].(object)
	if bridge == nil {
		bridge = object{}
	}
	bridge["type"], bridge["name"], bridge["cniVersion"] = "bridge", config["name"], config["cniVersion"]

	// releasing an address needs no ranges, and the file is gone after a reboot
	ranges, routes := [][]object{{{"subnet": "192.0.2.0/24"}}}, []object{}
	if os.Getenv("CNI_COMMAND") == "ADD" {
		text, err := os.ReadFile("/run/flannel/subnet.env")
		if err != nil {
			return err
		}
		lease := map[string]string{}
		for _, line := range strings.Fields(string(text)) {
			name, value, _ := strings.Cut(line, "=")
			lease[name] = value
		}
		ranges = nil
		for _, family := range []string{"FLANNEL_", "FLANNEL_IPV6_"} {
			if gateway, err := netip.ParsePrefix(lease[family+"SUBNET"]); err == nil {
				ranges = append(ranges, []object{{"subnet": gateway.Masked()}})
				routes = append(routes, object{"dst": lease[family+"NETWORK"]})
			}
		}
		if bridge["mtu"], err = strconv.Atoi(lease["FLANNEL_MTU"]); err != nil {
			return fmt.Errorf("subnet.env: %w", err)
		}
	}
	bridge["isGateway"], bridge["ipam"] = true, object{"type": "host-local", "ranges": ranges, "routes": routes}

	input, _ := json.Marshal(bridge)
	command := exec.Command(filepath.Join(filepath.Dir(os.Args[0]), "bridge"))
	command.Stdin, command.Stdout, command.Stderr = bytes.NewReader(input), os.Stdout, os.Stderr
	return command.Run()
}
