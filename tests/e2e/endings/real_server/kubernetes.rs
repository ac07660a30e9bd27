//! Kubernetes' API server and controllers. No machine runs the pods, just as if it were off.

use super::Check;
use crate::shell::Shell;

pub const CHECKS: &[Check] = &[
    ("kubernetes-pod-twice", frees_the_name),
    ("kubernetes-reconcile", scales_and_drains),
    ("scaling-too-late", keeps_four_pods),
];

pub fn start(shell: &mut Shell) {
    for port in ["STORE", "PEER", "API"] {
        shell.port(port);
    }
    shell.start(
        "etcd",
        "etcd --listen-client-urls http://127.0.0.1:$STORE --advertise-client-urls http://127.0.0.1:$STORE \
         --listen-peer-urls http://127.0.0.1:$PEER",
    );
    shell.run("openssl genrsa -out accounts.key; echo test,ada,1,system:masters > tokens.csv");
    shell.start(
        "api",
        "kube-apiserver --etcd-servers http://127.0.0.1:$STORE --bind-address 127.0.0.1 --secure-port $API \
         --advertise-address 127.0.0.1 --endpoint-reconciler-type none --cert-dir . --token-auth-file tokens.csv \
         --service-account-issuer test --service-account-key-file accounts.key \
         --service-account-signing-key-file accounts.key \
         --disable-admission-plugins ServiceAccount,TaintNodesByCondition",
    );
    shell.run(
        "kubectl config set-cluster test --server https://127.0.0.1:$API --certificate-authority apiserver.crt
         kubectl config set-credentials ada --token test
         kubectl config set-context test --cluster test --user ada
         kubectl config use-context test",
    );
    shell.wait_for("kubectl get --raw /readyz", "ok");
    shell.start(
        "controllers",
        "kube-controller-manager --kubeconfig .kube/config --secure-port 0 --leader-elect=false \
         --controllers deployment,replicaset,daemonset,horizontalpodautoscaling",
    );
    shell.define(
        r#"create() { printf '%s\n' "apiVersion: $1" "kind: $2" "metadata: {name: $3}" "$4" | kubectl create -f -; }
        place() { create v1 Binding $1 "target: {name: oslo}"; }
        pods() { kubectl get pods --no-headers -o custom-columns=:metadata.name "$@"; }"#,
    );
    shell.run("create v1 Node oslo 'spec: {}'");
}

fn frees_the_name(shell: &mut Shell, code: &str) {
    let pod = "kubectl run db-0 --image db";
    shell.run(&format!("{pod}; place db-0; kubectl delete pods db-0 --wait=false"));
    shell.prints(pod, "is being deleted");
    shell.run(code);
    shell.run(pod);
}

fn scales_and_drains(shell: &mut Shell, code: &str) {
    // Without a grace period, a pod is deleted without its machine's help.
    for (kind, name) in [("Deployment", "web"), ("DaemonSet", "helper")] {
        let pod = "{terminationGracePeriodSeconds: 0, containers: [{name: app, image: app}]}";
        let template = format!("{{metadata: {{labels: {{app: {name}}}}}, spec: {pod}}}");
        let spec = format!("spec: {{selector: {{matchLabels: {{app: {name}}}}}, template: {template}}}");
        shell.run(&format!("create apps/v1 {kind} {name} '{spec}'"));
        let pod = shell.wait_for(&format!("pods -l app={name}"), name);
        shell.run(&format!("place {pod}"));
    }
    shell.prints(code, "node/oslo drained");
    assert_eq!(shell.run("pods --field-selector spec.nodeName=oslo | cut -d - -f 1"), "helper");
    shell.wait_for("pods -l app=web | wc -l", "2");
}

fn keeps_four_pods(shell: &mut Shell, code: &str) {
    shell.prints("kube-controller-manager --help | grep downscale-stabilization", "default 5m0s");
    shell.write("sale.yaml", code);
    shell.run("kubectl autoscale deployment/web --max 10; kubectl patch hpa web --patch-file sale.yaml");
    shell.wait_for("pods -l app=web | wc -l", "4");
    assert_eq!(
        shell.run("kubectl get hpa web -o jsonpath={.spec.behavior.scaleDown.stabilizationWindowSeconds}"),
        "600"
    );
}
