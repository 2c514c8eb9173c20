import Directory
import Events
import Foundation
import Kernel
import Paper
import Postgres
import Web

/// The labels of pupils, classes and categories in a month's pages and printouts, for one user.
///
/// Nobody sees a pupil's name beside his account (ID-33, D-05): school staff see names, the accountant account numbers.
struct MonthNaming: Sendable {
    let booked: BookedMonth
    let roster: MonthRoster
    let isNamed: Bool
    let visit: Visit

    /// - Parameters:
    ///   - people: the pupils who have entries in the month.
    ///   - isOfAccounts: whether the report shows what meal accounts paid; if not, every user sees names.
    init(_ booked: BookedMonth, people: Set<UUID>, isOfAccounts: Bool = true, for visit: Visit, in transaction: borrowing Transaction)
        throws
    {
        self.booked = booked
        self.visit = visit
        roster = try MonthRoster(of: booked, with: people, in: transaction)
        isNamed =
            try !isOfAccounts
            || Directory.decide(visit.viewer, .seeMealNames, about: visit.subject, on: visit.today, in: transaction) == .allowed
    }

    /// The title of the column of pupils.
    var pupils: String { isNamed ? visit.tr("Pupil") : visit.tr("Account number") }

    func pupil(_ id: UUID) -> String {
        let seat = roster.pupils[id]?.first
        return [isNamed ? seat?.name : seat?.account].compactMap(\.self).first { !$0.isEmpty } ?? visit.tr("Data erased")
    }

    /// Orders pupils as they are shown, so that the order of account numbers tells nothing of names.
    func order(of id: UUID) -> NameOrder { NameOrder(text: pupil(id), id: id) }

    func schoolClass(_ id: UUID?) -> String { id.flatMap { roster.titles.classes[$0]?.text } ?? visit.tr("No class") }

    func schoolClass(of pupil: UUID, on day: Day) -> String { schoolClass(roster.seat(of: pupil, on: day)?.classID) }

    func category(_ id: UUID?) -> String {
        id.map { roster.titles.categories[$0] ?? visit.tr("Category") } ?? visit.tr("Without a category")
    }

    /// The notice that the month's figures may still change; nil for a closed month.
    var notClosed: String? { booked.isClosed ? nil : visit.tr("The month is not closed: its figures may still change.") }

    var signatureOfDirector: Paper.Signature { .init(visit.tr("Director"), name: roster.signer(.director)) }

    var signaturesOfSchool: [Paper.Signature] { [.init(visit.tr("Accountant"), name: roster.signer(.accountant)), signatureOfDirector] }

    func paper(_ title: String, _ parts: [Paper.Part]) -> Paper {
        Paper(
            title: title, school: roster.titles.school, period: booked.month.period(visit), asOf: booked.closedOn ?? visit.today,
            parts: parts)
    }
}
