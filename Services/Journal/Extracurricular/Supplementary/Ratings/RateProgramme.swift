import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Saves a family's rating of a programme, which it may change until a month after the contract's end (SE-19).
struct RateProgramme {
    struct Fields: Inputs {
        let scores = ProgrammeRating.Parameter.allCases.map(RateProgramme.score)
    }

    static let inputs = Fields()
    let database: Database

    /// Returns the field for a parameter's score; it is empty when the family has not rated the parameter.
    static func score(_ parameter: ProgrammeRating.Parameter) -> Input<Int?> { Input.whole(parameter.rawValue, in: 0...100).optional }

    func save(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let id = try visit.uuid("contract")
        let reader = try await visit.formReader()
        var scores: [ProgrammeRating.Parameter: Int] = [:]
        var errors = FieldErrors()
        for parameter in ProgrammeRating.Parameter.allCases { scores[parameter] = reader.read(Self.score(parameter), noting: &errors) }
        // A browser sends whole numbers within the range only.
        guard errors.messages.isEmpty else { throw Problem.badRequest }
        guard !scores.isEmpty else { throw FieldErrors(Self.score(.content), visit.tr("Rate at least one of the four.")) }
        let rating = ProgrammeRating(scores: scores)
        try await database.transaction { tx in
            guard let contract = try StudyContract.one(id, of: child, in: tx) else { throw Problem.notFound }
            let group = try AppliedGroup.one(contract.groupID, in: tx)
            guard contract.term.mayRate(on: group.today(at: visit.now)) else {
                throw Problem(.conflict, "The month for rating this programme is over")
            }
            try rating.save(contract, programme: group.programmeID, by: visit.viewer.personID, at: visit.now, in: tx)
        }
        return .seeOther(Routes.address("/journal/children/{child}/contracts/{contract}", child, id, query: ["done": "rated"]))
    }
}
