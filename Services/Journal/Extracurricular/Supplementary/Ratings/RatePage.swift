import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The page «Оценить программу», where a family rates a programme on four sliders from 0 to 100 % (SE-20, SE-21).
///
/// A slider always has a value, so the form holds number fields, which can be empty, and `rating.js` makes sliders of
/// them.
struct RatePage: Page {
    struct Slider: Encodable, Sendable, Equatable {
        let name: String
        let label: String
        /// Where the slider stands: in the middle while the parameter is not rated.
        let value: Int
        /// The stored score as text; empty while the parameter is not rated.
        let score: String
    }

    static let template = "contracts/rating"
    let title: String
    let section = "contracts"
    let name: String
    let accent: String
    let programme: String
    let contract: String
    let address: String
    let sliders: [Slider]
    let until: String
    let wrong: String?
}

extension RatePage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let child = try visit.uuid("child")
        let id = try visit.uuid("contract")
        let (record, contract, group, given) = try await database.read { tx in
            guard let record = try Directory.child(child, in: tx), let contract = try StudyContract.one(id, of: child, in: tx) else {
                throw Problem.notFound
            }
            return (record, contract, try AppliedGroup.one(contract.groupID, in: tx), try ProgrammeRating.of(id, in: tx))
        }
        guard contract.term.mayRate(on: group.today(at: visit.now)), let last = contract.term.ratedUntil else { throw Problem.notFound }
        title = given == nil ? visit.tr("Rate the programme") : visit.tr("Change the rating")
        name = record.name?.given ?? record.pupilCode
        accent = record.accent.rawValue
        programme = group.programme
        self.contract = Routes.address("/journal/children/{child}/contracts/{contract}", child, id)
        address = Routes.address("/journal/children/{child}/contracts/{contract}/rating", child, id)
        sliders = ProgrammeRating.Parameter.allCases.map {
            let score = given?.scores[$0]
            return Slider(name: RateProgramme.score($0).name, label: visit.tr($0.text), value: score ?? 50, score: score?.description ?? "")
        }
        wrong = errors?[RateProgramme.score(.content)]
        until = visit.format.date(last)
    }
}
