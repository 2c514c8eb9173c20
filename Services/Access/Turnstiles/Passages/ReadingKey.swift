import Foundation
import Postgres

/// What identifies a reading: a device that sends the same key again repeats itself.
struct ReadingKey: Hashable {
    let device: UUID
    let key: String
}

extension ReadingKey: Record {
    init(row: DatabaseRow) throws { try self.init(device: row["device_id"], key: row["key"]) }
}
