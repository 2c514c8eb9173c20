import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Writes parents' notices of a certificate: the keeper's answer, and every use of its money (BY-20).
///
/// Ledger publishes the full state at each change, including monthly payments, so notices are deduplicated by ID.
enum NewsOfCertificates {
    /// The age in days beyond which a keeper's answer raises no notice, though events still carry it.
    private static let freshDays = 7

    static func tell(_ heard: Received<CertificateAccountChanged>, in tx: borrowing Transaction) throws {
        let certificate = heard.event
        guard !certificate.ended else { return }
        let isNewer = try tx.execute(
            """
            insert into certificate_heard as known (child_id, version) values (\(certificate.personID), \(heard.version))
            on conflict (child_id) do update set version = excluded.version where excluded.version > known.version
            """)
        guard isNewer > 0 else { return }
        let answers: [(day: Day, key: String, news: Notice.CertificateNews)?] = [
            certificate.activatedOn.map { ($0, "activated", .activated) },
            certificate.declined.map { ($0.day, "declined \($0.reason)", .requestDeclined(reason: $0.reason)) },
        ]
        let earliest = SchoolZone.moscow.day(of: heard.time) - freshDays
        let notices = answers.compactMap(\.self).filter { $0.day >= earliest }.map { day, key, news in
            Notice(
                id: .derived(from: certificate.personID, "certificate \(day) \(key)"), childID: certificate.personID, schoolID: nil,
                day: day, at: heard.time, audience: .guardians, topic: .certificate, facts: .certificate(news), version: 1)
        }
        guard !notices.isEmpty else { return }
        let known = Set(try Notice.these(notices.map(\.id), in: tx).map(\.id))
        for notice in notices where !known.contains(notice.id) { try NotifierHearings.tell([heard], in: tx) { _ in notice } }
    }

    /// Writes the notices of a contract's funding.
    ///
    /// Each contract has one notice that is active only while its price split awaits consent, and that records the last
    /// consumed version.
    static func tell(_ heard: Received<FundingChanged>, in tx: borrowing Transaction) throws {
        let funding = heard.event
        let day = try Directory.zone(of: funding.organisationID, in: tx).day(of: heard.time)
        func notice(_ key: String, _ news: Notice.CertificateNews, version: Int64 = 1, isEnded: Bool = false) -> Notice {
            Notice(
                id: .derived(from: funding.contractID, "funding \(key)"), childID: funding.personID, schoolID: funding.organisationID,
                day: day, at: heard.time, audience: .guardians, topic: .certificate, facts: .certificate(news), version: version,
                isEnded: isEnded, isOld: isEnded)
        }
        let waiting = notice(
            "waits", .splitWaits(programme: funding.programme, parents: funding.parentsPart, contractID: funding.contractID),
            version: heard.version, isEnded: funding.state != .needsConsent)
        var once: Notice?
        if let refusal = funding.refusal {
            once = notice(refusal.rawValue, .reserveRefused(programme: funding.programme, refusal))
        } else if funding.state == .reserved, funding.certificatePart > .zero, funding.months.count(where: \.isPaid) <= 1 {
            once = notice(
                "reserved", .reserved(programme: funding.programme, certificate: funding.certificatePart, parents: funding.parentsPart))
        }
        let known = try Notice.these([waiting.id, once?.id].compactMap(\.self), in: tx)
        guard known.allSatisfy({ $0.id != waiting.id || $0.version < heard.version }) else { return }
        try NotifierHearings.tell([heard], in: tx) { _ in waiting }
        if let once, !known.contains(where: { $0.id == once.id }) { try NotifierHearings.tell([heard], in: tx) { _ in once } }
    }
}
