import Kernel

/// The usual difficulty of a subject in points, found by its name.
///
/// The scales are those of СанПиН 2.4.2.2821-10. A grade for which they give no figure takes that of the nearest grade.
enum SubjectDifficulty {
    private struct Scale: Sendable {
        /// The beginnings of the words of which the subject's name has one.
        let stems: [String]
        /// The points of grades 1–4, of each grade from 5 to 9, and of grades 10–11.
        let points: [Int]
    }

    /// The points of a subject that no scale names.
    static let unknown: Int = 5

    private static let sport: [Int] = [1, 3, 4, 2, 2, 2, 1]
    /// The first match counts, so «Русская литература» is literature and «Математика: геометрия» is geometry.
    private static let scales: [Scale] = [
        Scale(stems: ["литер", "лит ра", "чтение"], points: [5, 4, 6, 4, 4, 7, 8]),
        Scale(stems: ["истор"], points: [6, 5, 8, 6, 8, 10, 5]),
        Scale(stems: ["рус", "родной", "письмо"], points: [7, 8, 12, 11, 7, 6, 9]),
        Scale(stems: ["информат"], points: [6, 6, 6, 6, 6, 6, 6]),
        Scale(stems: ["иностр", "англ", "немец", "франц", "испан", "китай", "яз"], points: [7, 9, 11, 10, 8, 9, 8]),
        Scale(stems: ["геом"], points: [8, 12, 12, 12, 10, 8, 11]),
        Scale(stems: ["матем", "алгеб", "вероятн"], points: [8, 10, 13, 10, 9, 7, 10]),
        Scale(stems: ["окр"], points: [6, 6, 6, 6, 6, 6, 6]),
        Scale(stems: ["биол"], points: [6, 10, 8, 7, 7, 7, 7]),
        Scale(stems: ["геогр"], points: [6, 7, 7, 6, 6, 5, 3]),
        Scale(stems: ["физик"], points: [6, 8, 8, 8, 9, 13, 12]),
        Scale(stems: ["хими"], points: [6, 10, 10, 10, 10, 12, 11]),
        Scale(stems: ["труд", "технол"], points: [2, 4, 3, 2, 1, 4, 4]),
        Scale(stems: ["музык"], points: [3, 2, 1, 1, 1, 1, 1]),
        Scale(stems: ["изо", "рисов"], points: [3, 3, 3, 1, 1, 1, 1]),
        Scale(stems: ["обзр", "обж", "безопасн"], points: [2, 2, 2, 2, 2, 2, 2]),
    ]

    static func points(of subject: String, grade: Int) -> Int {
        let column: Int = min(max(grade, 4), 10) - 4
        guard !SubjectHabits.isSport(subject) else { return sport[column] }
        let name: String = " " + subject.foldedWords.joined(separator: " ")
        return scales.first { $0.stems.contains { name.contains(" " + $0) } }?.points[column] ?? unknown
    }
}
