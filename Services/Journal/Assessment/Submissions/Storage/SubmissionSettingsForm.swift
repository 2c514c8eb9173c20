import Foundation
import Postgres
import Web

/// Saves a school's switch and quota. Neither deletes any work.
struct SubmissionSettingsForm: Sendable {
    struct Fields: Inputs {
        let isEnabled: Input<Bool> = Input.choice(
            "enabled", .tr("Pupils' work"),
            among: [("no", false, .tr("is not taken through the diary")), ("yes", true, .tr("is taken through the diary"))]
        ).or(false)
        let quota: Input<Int> = Input.whole(
            "quota", .tr("Quota for files, GB"), in: 1...200,
            hint: .tr("750 pupils need about 20 GB. Agree on more with whoever runs the server."))
    }

    static let inputs: Fields = Fields()
    let database: Database

    func save(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let (isEnabled, gigabytes) = try await visit.formReader().read(Self.inputs.isEnabled, Self.inputs.quota)
        let settings: SubmissionSettings = SubmissionSettings(isEnabled: isEnabled, quota: gigabytes * SubmissionSettings.gigabyte)
        try await database.transaction { try settings.save(for: school, in: $0) }
        try await SweepSubmittedFiles.measure(school, database)
        return .seeOther(Routes.address("/journal/schools/{school}/submissions", school, query: ["saved": 1]))
    }
}
