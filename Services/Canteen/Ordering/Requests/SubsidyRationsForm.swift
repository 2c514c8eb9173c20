import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Saves the ration chosen for each subsidy or category; the fields `title` and `ration` come in pairs.
struct SubsidyRationsForm {
    struct Fields: Inputs {
        let title = CanteenInputs.offered("title")
        let ration = CanteenInputs.offered("ration")

        /// Reads the titles and rations pair by pair, so that an empty ration («as the class») keeps its position.
        func pairs(in reader: FormReader) throws -> [(title: String, ration: String)] {
            let sent = reader.form.values
            return try zip(sent[title.name] ?? [], sent[ration.name] ?? []).map { one, other in
                try FormReader(Form(values: [title.name: [one], ration.name: [other]]), for: reader.visit).read(title, ration)
            }
        }
    }

    static let inputs = Fields()
    let database: Database

    func save(_ visit: Visit) async throws -> Answer {
        let pairs = try Self.inputs.pairs(in: await visit.formReader())
        try await database.transaction { tx in
            let school: SchoolRecord = try visit.school(.editMenu, in: tx)
            let known: [SubsidyRation] = try SubsidyRation.all(of: school.id, on: school.zone.day(of: visit.now), in: tx)
            let sent: [String: String] = Dictionary(pairs.map { ($0.title, $0.ration) }) { $1 }
            let chosen: [SubsidyRation] = known.compactMap { one in
                sent[one.title].map { SubsidyRation(title: one.title, ration: $0.isEmpty ? nil : $0) }
            }
            let changed: [SubsidyRation] = chosen.filter { !known.contains($0) }
            guard !changed.isEmpty else { return }
            let settled: [ChooseRations.Settled] = try ChooseRations.Settled.days(at: school.id, now: visit.now, in: tx)
            for one in changed { try one.save(for: school.id, by: visit.viewer.personID, settled: settled, in: tx, at: visit.now) }
        }
        return .seeOther("/canteen/rations?saved=1")
    }
}
