import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Writes parents' notices of a child's extracurricular place: enrolled, prolonged, refused, ended (SE-12, SE-16).
enum NewsOfEnrolments {
    /// A place that the family gave up is not announced, and ends the enrolment's earlier notice.
    static func notice(of enrolment: EnrolmentChanged, version: Int64) -> Notice {
        let isNews = enrolment.state != .left
        return Notice(
            id: .derived(from: enrolment.enrolmentID, "news"), childID: enrolment.personID, schoolID: enrolment.schoolID,
            day: enrolment.day, at: enrolment.at, audience: .guardians, topic: .certificate,
            facts: .enrolment(enrolment.state, programme: enrolment.programme, objectionUntil: enrolment.objectionUntil),
            version: version, isEnded: !isNews, isOld: !isNews)
    }

    static func tell(_ received: [Received<EnrolmentChanged>], in tx: borrowing Transaction) throws {
        try NotifierHearings.tell(received, in: tx) { notice(of: $0.event, version: $0.version) }
        try CountDownProlongations.end(after: received.map { notice(of: $0.event, version: $0.version) }, in: tx)
    }
}
