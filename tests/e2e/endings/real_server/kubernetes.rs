//! Kubernetes' API server and controllers. No machine runs the pods, just as if it were off.

use super::Check;
use crate::shell::Shell;

pub const CHECKS: &[Check] = &[
    ("kubernetes-pod-twice", frees_the_name),
    ("kubernetes-reconcile", scales_and_drains),
    ("scaling-too-late", keeps_pods_through_a_lull),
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
    // By default, an autoscaler measures every 15 seconds, and looks back five minutes.
    shell.start(
        "controllers",
        "kube-controller-manager --kubeconfig .kube/config --secure-port 0 --leader-elect=false \
         --controllers deployment,replicaset,daemonset,horizontalpodautoscaling \
         --horizontal-pod-autoscaler-sync-period 1s --horizontal-pod-autoscaler-downscale-stabilization 3s",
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

/// A metrics API that reports the number in the file `users`, and prints it for each measurement.
const METRICS: &str = "import http.server, json, os, ssl
API = 'external.metrics.k8s.io/v1beta1'
class Metrics(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path.startswith(f'/apis/{API}/namespaces/default/users'):
            users = open('users').read().strip()
            print(users, flush=True)
            reply = {'kind': 'ExternalMetricValueList', 'apiVersion': API, 'items': [{'value': users}]}
        elif self.path == f'/apis/{API}':
            reply = {'kind': 'APIResourceList', 'apiVersion': 'v1', 'groupVersion': API, 'resources': []}
        else:
            return self.send_error(404)
        self.send_response(200)
        self.send_header('Content-Type', 'application/json')
        self.end_headers()
        self.wfile.write(json.dumps(reply).encode())
server = http.server.ThreadingHTTPServer(('127.0.0.1', int(os.environ['METRICS'])), Metrics)
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain('apiserver.crt', 'apiserver.key')
server.socket = tls.wrap_socket(server.socket, server_side=True)
server.serve_forever()";

fn keeps_pods_through_a_lull(shell: &mut Shell, code: &str) {
    shell.prints("kube-controller-manager --help | grep downscale-stabilization", "default 5m0s");
    shell.port("METRICS");
    shell.write("metrics.py", METRICS);
    shell.write("users", "20");
    shell.start("metrics", "python metrics.py");
    shell.run(
        r#"create v1 Service metrics 'spec: {type: ExternalName, externalName: 127.0.0.1}'
        create apiregistration.k8s.io/v1 APIService v1beta1.external.metrics.k8s.io "spec: {
          group: external.metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 1, versionPriority: 1,
          service: {namespace: default, name: metrics, port: $METRICS}, insecureSkipTLSVerify: true}"
        create autoscaling/v2 HorizontalPodAutoscaler web 'spec: {
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 10, metrics: [
            {type: External, external: {metric: {name: users}, target: {type: AverageValue, averageValue: 30}}}]}'"#,
    );
    // One pod is enough for 20 users, and 150 need five.
    assert_eq!([20, 150, 20].map(|users| pods_for(shell, users)), [1, 5, 1]);
    shell.write("sale.yaml", code);
    shell.run("kubectl patch hpa web --patch-file sale.yaml");
    assert_eq!([20, 150, 20].map(|users| pods_for(shell, users)), [4, 5, 5]);
    assert_eq!(
        shell.run("kubectl get hpa web -o jsonpath={.spec.behavior.scaleDown.stabilizationWindowSeconds}"),
        "600"
    );
}

/// Returns the number of pods after ten measurements of a crowd, which outlast the shortened default window.
fn pods_for(shell: &mut Shell, users: u32) -> u32 {
    let before = shell.run(&format!("echo {users} > next; mv next users; grep -cx {users} metrics.log || true"));
    shell.wait_for(&format!("(( $(grep -cx {users} metrics.log) >= {before} + 10 ))"), "");
    let wanted = shell.run("kubectl get deployment web -o jsonpath={.spec.replicas}");
    shell.wait_for(&format!("(( $(pods -l app=web | wc -l) == {wanted} ))"), "");
    wanted.parse().expect("a number")
}
