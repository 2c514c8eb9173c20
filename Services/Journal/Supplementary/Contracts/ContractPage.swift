import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The card of a contract: what it says, how it is refused, and how the family has rated the programme (SE-16 to SE-21).
struct ContractPage: Page {
    static let template = "contracts/show"
    let title: String
    let section = "contracts"
    let name: String
    let accent: String
    let done: String?
    let state: Tag
    /// What comes next by itself, or why it ended.
    let next: String?
    let organisation: String
    let programme: String
    let group: String
    let days: String
    let certificate: String
    /// How it came about.
    let origin: String
    let refusal: Confirmation?
    /// How the family has rated it; empty until it has.
    let scores: [RatingScore]
    let hasScores: Bool
    /// Where it is rated.
    let rating: String
    let mayRate: Bool
    /// Until when.
    let rateUntil: String
}

extension ContractPage {
    private struct Reading {
        let child: ChildRecord
        let contract: StudyContract
        let group: AppliedGroup
        /// Nil for a contract that prolongs another.
        let application: StudyApplication?
        let rating: ProgrammeRating?
        let mayDecide: Bool
    }

    init(for visit: Visit, _ database: Database) async throws {
        let (child, id) = (try visit.uuid("child"), try visit.uuid("contract"))
        let read = try await database.read { tx in
            guard let record = try Directory.child(child, in: tx), let contract = try StudyContract.one(id, of: child, in: tx) else {
                throw Problem.notFound
            }
            return Reading(
                child: record, contract: contract, group: try AppliedGroup.one(contract.groupID, in: tx),
                application: try contract.applicationID.flatMap { try StudyApplication.found("id = \($0)", in: tx).first },
                rating: try ProgrammeRating.of(id, in: tx),
                mayDecide: try Directory.decide(visit.viewer, .representChild, about: .child(child), on: visit.today, in: tx) == .allowed)
        }
        let (record, contract, group, application) = (read.child, read.contract, read.group, read.application)
        let (term, today) = (contract.term, group.today(at: visit.now))
        let state = term.state(on: today)
        let refusing = Routes.address("/journal/children/{child}/contracts/{contract}/refusal", child, id)
        title = visit.tr("Contract")
        name = record.name?.given ?? record.pupilCode
        accent = record.accent.rawValue
        done = ContractWords.done(visit)
        self.state = ContractWords.tag(state, visit)
        next = Self.next(contract, state, visit)
        organisation = group.organisation
        programme = group.programme
        self.group = group.title
        days = ContractWords.days(term.starts, term.ends, visit)
        certificate = "\(contract.certificate), \(contract.fullName)"
        let made = visit.format.date(group.today(at: contract.madeAt))
        origin =
            if let application, application.isByOrganisation {
                visit.tr("Enrolled by the organisation, %@", made)
            } else if let application {
                visit.tr("By your application of %@, confirmed %@", visit.format.date(group.today(at: application.filedAt)), made)
            } else {
                visit.tr("Prolonged by the organisation, %@", made)
            }
        refusal = read.mayDecide ? Self.refusal(term.end(on: today), action: refusing, visit) : nil
        scores = read.rating.map { RatingScore.all($0.scores, visit) } ?? []
        hasScores = !scores.isEmpty
        rating = Routes.address("/journal/children/{child}/contracts/{contract}/rating", child, id)
        mayRate = read.mayDecide && term.mayRate(on: today)
        rateUntil = term.ratedUntil.map { visit.tr("until %@", visit.format.date($0)) } ?? ""
    }

    private static func next(_ contract: StudyContract, _ state: StudyTerm.State, _ visit: Visit) -> String? {
        let term = contract.term
        switch state {
        case .awaiting:
            guard let until = term.objectionUntil else { return nil }
            return visit.tr(
                "If you agree, do nothing. You can refuse until %@; after that the contract counts as accepted.", visit.format.date(until))
        case .accepted: return visit.tr("It comes into force by itself on %@.", visit.format.date(term.starts))
        case .waitsForLedger, .waitsForParent, .active, .ending, .finished: return nil
        case .terminated, .refused:
            guard let day = term.closedOn else { return nil }
            let date = visit.format.date(day)
            let by =
                contract.isClosedByFamily ? visit.tr("Ended by the family, %@.", date) : visit.tr("Ended by the organisation, %@.", date)
            return contract.reason.map { "\(by) \($0)" } ?? by
        }
    }

    private static func refusal(_ end: StudyTerm.End?, action: String, _ visit: Visit) -> Confirmation? {
        switch end {
        case nil: nil
        case .refused:
            Confirmation(
                id: "refuse", button: visit.tr("Refuse"), heading: visit.tr("Refuse this contract?"),
                sentence: visit.tr("The place will be free for others. To come back you apply again."), action: action,
                decision: visit.tr("Refuse"))
        case .terminated:
            Confirmation(
                id: "refuse", button: visit.tr("Stop studying"), heading: visit.tr("Stop studying as of today?"),
                sentence: visit.tr("The place will be free for others. To come back you apply again."), action: action,
                decision: visit.tr("Stop studying"))
        }
    }
}
