//! Mutual TLS between the nodes: only certificates of this city's CA with the name of the right
//! node are accepted.

use crate::group::{Group, PATIENCE, is_not_proposed, wish, within};
use raft::{MembershipError, ProposeError, Refusal, Tls};
use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, IsCa, KeyPair, date_time_ymd};
use std::sync::Arc;
use std::time::Duration;

pub(crate) struct Authority(CertifiedIssuer<'static, KeyPair>);

impl Authority {
    pub(crate) fn new() -> Self {
        let mut params = CertificateParams::new(Vec::<String>::new()).unwrap();
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let key = KeyPair::generate().unwrap();
        Self(CertifiedIssuer::self_signed(params, key).unwrap())
    }

    fn certificate(&self, name: &str) -> Tls {
        self.sign(CertificateParams::new(vec![name.to_owned()]).unwrap())
    }

    /// Creates a certificate that has expired.
    pub(crate) fn ended(&self, name: &str) -> Tls {
        let mut params = CertificateParams::new(vec![name.to_owned()]).unwrap();
        params.not_before = date_time_ymd(2001, 1, 1);
        params.not_after = date_time_ymd(2002, 1, 1);
        self.sign(params)
    }

    fn sign(&self, params: CertificateParams) -> Tls {
        let key = KeyPair::generate().unwrap();
        let certificate = params.signed_by(&key, &self.0).unwrap();
        Tls {
            ca: self.0.pem().into(),
            certificate: certificate.pem().into(),
            key: key.serialize_pem().into(),
        }
    }
}

pub(crate) fn encrypted(authority: Authority) -> Group {
    let mut group = Group::new();
    group.tls = Box::new(move |id| Some(authority.certificate(&format!("node-{id}.testville.fd"))));
    group
}

#[tokio::test(flavor = "multi_thread")]
async fn nodes_with_valid_certificates_form_a_city() {
    let mut group = encrypted(Authority::new());
    group.found().await;
    for id in 1..=3 {
        group.propose(id, &wish(id)).await.unwrap();
        group.city(id).read_barrier(PATIENCE).await.unwrap();
    }
    let leader = group.leader().await;
    group.kill(leader).await;
    let next = group.leader_but(leader).await;
    group.propose(next, &wish(10)).await.unwrap();
    group.start(leader).await.unwrap();
    assert_eq!(group.same_history().await.len(), 4);
    group.end().await;
}

/// Restarts node 3 of a city of three with this certificate, and checks that it cannot take part.
async fn stays_outside(with: impl Fn(&Authority) -> Tls) {
    let authority = Authority::new();
    let wrong = with(&authority);
    let mut group = encrypted(authority);
    group.found().await;
    group.kill(3).await;
    group.empty(3);
    let mut settings = group.settings(3);
    settings.tls = Some(wrong);
    group.start_with(3, settings).await.unwrap();

    is_outside(group).await;
}

/// Checks that the two other nodes continue as a majority and that the third receives nothing.
async fn is_outside(mut group: Group) {
    let stranger = group.nodes.remove(&3).unwrap();
    group.propose(1, &wish(100)).await.unwrap();
    assert_ne!(group.leader().await, 3);
    let deadline = Duration::from_millis(500);
    let error = stranger.city.propose(&wish(200), deadline).await.unwrap_err();
    assert_eq!(error, ProposeError::NotProposed { leader: None, why: Refusal::NoLeader });
    assert_eq!((stranger.city.applied(), stranger.city.status().members.len()), (0, 0));
    group.nodes.insert(3, stranger);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn certificate_of_another_city_is_rejected() {
    stays_outside(|authority| authority.certificate("node-3.elsewhere.fd")).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn certificate_of_another_node_is_rejected() {
    stays_outside(|authority| authority.certificate("node-2.testville.fd")).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn certificate_of_an_unknown_authority_is_rejected() {
    stays_outside(|_| Authority::new().certificate("node-3.testville.fd")).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn node_without_a_certificate_is_rejected() {
    let mut group = encrypted(Authority::new());
    group.found().await;
    let operator = group.city(group.leader().await);
    let mut plain = group.settings(4);
    plain.tls = None;
    group.start_with(4, plain).await.unwrap();
    // The leader cannot even open a connection to this node.
    let member = group.member(4);
    let adding = tokio::spawn(async move { operator.add_node(member).await });
    for n in 0..5 {
        group.propose(1, &wish(n)).await.unwrap();
    }
    let refused = within(adding).await.unwrap().unwrap_err();
    let MembershipError::Invalid(why) = refused else { panic!("{refused}") };
    assert!(why.contains("node 4 does not answer at"), "{why}");
    assert_eq!(group.city(4).applied(), 0);
    assert_eq!(group.city(1).status().members.len(), 3, "nobody was added");
    group.end().await;
}

/// The node was stopped when the others removed it, so it still considers itself a member.
#[tokio::test(flavor = "multi_thread")]
async fn removed_node_with_a_valid_certificate_is_rejected() {
    let mut group = encrypted(Authority::new());
    group.found().await;
    let (leader, removed) = (group.leader().await, group.follower().await);
    group.kill(removed).await;
    group.city(leader).remove_node(removed).await.unwrap();
    group.start(removed).await.unwrap();
    is_not_proposed(&group.city(removed), &wish(666), Duration::from_secs(2)).await;
    group.kill(removed).await;

    group.propose(leader, &wish(1)).await.unwrap();
    let requests: Vec<_> = group.same_history().await.into_iter().map(|e| e.request_id).collect();
    assert_eq!(requests, ["r1"]);
    group.end().await;
}

/// Returns certificates that `signer` has signed, for nodes that trust the authorities in
/// `trusted`.
fn trusting(signer: &Arc<Authority>, trusted: &str) -> Box<dyn Fn(u64) -> Option<Tls>> {
    let (signer, ca) = (Arc::clone(signer), trusted.as_bytes().to_vec());
    Box::new(move |id| {
        let own = signer.certificate(&format!("node-{id}.testville.fd"));
        Some(Tls { ca: ca.clone(), ..own })
    })
}

/// Follows docs/operate/keys.md: both authorities are trusted while the certificates are replaced.
#[tokio::test(flavor = "multi_thread")]
async fn authority_can_be_replaced_while_the_city_runs() {
    let (old, new) = (Arc::new(Authority::new()), Arc::new(Authority::new()));
    let (of_old, of_new) = (old.0.pem(), new.0.pem());
    let both = format!("{of_old}\n{of_new}");
    let mut group = Group::new();
    group.tls = trusting(&old, &of_old);
    group.found().await;
    let steps = [(&old, &both), (&new, &both), (&new, &of_new)];
    for (step, (signer, trusted)) in (0..).zip(steps) {
        group.tls = trusting(signer, trusted);
        for id in 1..=3 {
            group.kill(id).await;
            group.start(id).await.unwrap();
            group.leader().await;
            group.propose(id, &wish(10 * step + id)).await.unwrap();
        }
    }
    assert_eq!(group.same_history().await.len(), 9);

    group.kill(3).await;
    group.empty(3);
    let mut settings = group.settings(3);
    settings.tls = trusting(&old, &both)(3);
    group.start_with(3, settings).await.unwrap();
    is_outside(group).await;
}

#[test]
fn private_key_is_not_logged() {
    let tls = Authority::new().certificate("node-1.testville.fd");
    assert_eq!(format!("{tls:?}"), "Tls(..)");
}
