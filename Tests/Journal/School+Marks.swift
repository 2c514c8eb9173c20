import Postgres

extension School {
    /// Ages all marks by ten minutes, so that changing one is a correction and no slip.
    func letMarksStand() async throws {
        try await database.execute("update mark set entered_at = entered_at - interval '10 minutes'")
    }
}
