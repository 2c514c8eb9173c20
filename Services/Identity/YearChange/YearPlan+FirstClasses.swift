import Foundation
import Kernel

extension YearPlan {
    /// Pairs next year's first classes with the teachers who finish a fourth class: by letter, and the rest in order.
    ///
    /// The school's own choices are left out of it, so that changing one class's teacher moves nobody else.
    var returningTeachers: [ClassName: [UUID]] {
        let appointed: Set<UUID> = Set(classes.flatMap { staying(\.teachers, in: $0.name) })
        var free: [(letter: String, teachers: [UUID])] = classes.filter { $0.name.grade == 4 }.compactMap { fourth in
            let teachers: [UUID] = going(\.teachers, with: fourth).filter { !appointed.contains($0) }
            return teachers.isEmpty ? nil : (fourth.name.letter, teachers)
        }
        guard !free.isEmpty else { return [:] }
        let known: [ClassName] = classes.filter { !$0.isNew }.map(\.name) + arriving.map(\.className) + enrolled.values
        let firsts: [ClassName] = Set(known).filter { $0.grade == 1 && staying(\.teachers, in: $0).isEmpty }.sorted()
        var paired: [ClassName: [UUID]] = [:]
        for name in firsts {
            guard let place = free.firstIndex(where: { $0.letter == name.letter }) else { continue }
            paired[name] = free.remove(at: place).teachers
        }
        for (name, fourth) in zip(firsts.filter { paired[$0] == nil }, free) { paired[name] = fourth.teachers }
        return paired
    }
}
