import Events
import Kernel

/// A post as schools call it: «учитель математики», «зам. директора по УВР», «классный руководитель 7Б».
enum RoleTitle {
    /// Parses a job title into a role and the class written after it; nil if the title maps to no role.
    static func read(_ text: String) -> (role: Role, className: ClassName?)? {
        let wanted = bare(text)
        if let role = Role.ofSchools.first(where: { bare($0.rawValue) == wanted }) { return (role, nil) }
        let words = text.foldedWords
        let title = words.joined(separator: " ")
        for (role, beginnings) in titles {
            guard let known = beginnings.first(where: { title == $0 || title.hasPrefix($0 + " ") }) else { continue }
            return (role, role == .classTeacher ? ClassName(String(title.dropFirst(known.count))) : nil)
        }
        return nil
    }

    /// The posts of a cell: schools write several into one.
    static func posts(in cell: String) -> [String] {
        cell.split { ",;/+".contains($0) }.map(\.trimmed).filter { !$0.isEmpty }
    }

    /// The form in which a post is compared and stored.
    static func key(of post: String) -> String { post.foldedWords.joined(separator: " ") }

    /// `classTeacher`, `class_teacher` and `class teacher` are the same role.
    private static func bare(_ text: String) -> String { text.lowercased().filter(\.isLetter) }

    /// The deputy who looks after the building is no head of studies, and reads no marks.
    private static let supplyManagers: [String] = ["заместитель директора", "зам директора"].flatMap { deputy in
        ["ахч", "ахр", "ахд", "хч", "административно хозяйственной", "хозяйственной"].map { "\(deputy) по \($0)" }
    }

    /// The beginnings of the job titles of each role, longer ones first.
    ///
    /// Titles of system administrators must be written in full: a plain «оператор» may look after the boiler.
    private static let titles: [(Role, [String])] = [
        (.employee, supplyManagers),
        (.deputyHead, ["заместитель директора", "зам директора", "завуч", "заведующий учебной частью"]), (.director, ["директор"]),
        (.classTeacher, ["классный руководитель", "кл руководитель", "кл рук"]), (.socialPedagogue, ["социальный педагог", "соц педагог"]),
        (.psychologist, ["педагог психолог", "психолог"]),
        (.librarian, ["библиотекарь", "педагог библиотекарь", "заведующий библиотекой", "зав библиотекой"]),
        (.nurse, ["медсестра", "медицинская сестра", "медицинский работник", "медработник", "фельдшер", "врач"]),
        (.secretary, ["секретарь", "делопроизводитель"]), (.tutor, ["тьютор"]),
        (.cashier, ["кассир", "буфетчик кассир", "буфетчица кассир", "кассир буфетчик"]),
        (
            .kitchen,
            [
                "повар", "шеф повар", "заведующий столовой", "зав столовой", "заведующая столовой", "заведующий производством",
                "зав производством",
            ]
        ),
        (.gateGuard, ["охранник", "вахтер", "вахта", "сторож"]), (.accountant, ["бухгалтер", "главный бухгалтер", "гл бухгалтер"]),
        (.curator, ["куратор системы"]), (.operatorOfSystem, ["оператор системы"]), (.subjectTeacher, ["учитель", "преподаватель"]),
        (
            .employee,
            [
                "сотрудник без прав", "уборщик", "уборщица", "дворник", "рабочий", "кухонный рабочий", "электрик",
                "сантехник", "слесарь", "водитель", "гардеробщик", "гардеробщица", "завхоз",
            ]
        ),
    ]
}
