import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The family says how content it was, and may change it until the month is over (SE-19).
struct RateProgramme {
    struct Fields: Inputs {
        let scores = ProgrammeRating.Parameter.allCases.map(RateProgramme.score)
    }

    static let inputs = Fields()
    let database: Database

    static func score(_ parameter: ProgrammeRating.Parameter) -> Input<Int> { .whole(parameter.rawValue, in: 0...100) }

    func save(_ visit: Visit) async throws -> Answer {
        let (child, id) = (try visit.uuid("child"), try visit.uuid("contract"))
        let reader = try await visit.formReader()
        var scores: [ProgrammeRating.Parameter: Int] = [:]
        for parameter in ProgrammeRating.Parameter.allCases {
            // A browser sends whole numbers of the slider only.
            guard let score = reader[Self.score(parameter)] else { throw Problem.badRequest }
            scores[parameter] = score
        }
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
