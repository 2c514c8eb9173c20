import Foundation

/// Relieves teachers whose proposed gradebooks would not fit into a week.
///
/// Who goes on with his pupils and is also proposed for the grade that he had gains classes every year.
struct TeacherLoads {
    /// The gradebook of one subject in a class or group.
    struct Share {
        let schoolClass: UUID
        /// Its lessons in a week.
        let hours: Int
        var teacher: UUID?
        /// Who else could take it, in the order of preference; empty if it has to stay with its teacher.
        var colleagues: [UUID] = []
    }

    /// One and a half posts of 18 lessons.
    static let fullWeek = 27

    /// Returns the teacher of each share. One of an overloaded teacher goes to a colleague who has room for it:
    /// to one who has the class already, or else to the least loaded.
    static func relieved(_ shares: [Share]) -> [UUID?] {
        var shares: [Share] = shares
        var loads: [UUID: Int] = [:]
        for share in shares {
            if let teacher = share.teacher { loads[teacher, default: 0] += share.hours }
        }
        for index in shares.indices {
            let share: Share = shares[index]
            guard let teacher = share.teacher, loads[teacher, default: 0] > fullWeek, share.hours > 0 else { continue }
            let free: [UUID] = share.colleagues.filter { loads[$0, default: 0] + share.hours <= fullWeek }
            let present: [UUID] = shares.filter { $0.schoolClass == share.schoolClass }.compactMap(\.teacher)
            let lightest: UUID? = free.min { loads[$0, default: 0] < loads[$1, default: 0] }
            guard let colleague = free.first(where: present.contains) ?? lightest else { continue }
            loads[teacher, default: 0] -= share.hours
            loads[colleague, default: 0] += share.hours
            shares[index].teacher = colleague
        }
        return shares.map(\.teacher)
    }
}
