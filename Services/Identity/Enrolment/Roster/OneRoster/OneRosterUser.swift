import Events
import Kernel
import Tables

/// What the files of a ZIP say together about one user.
struct OneRosterUser {
    /// A post at the school.
    struct Post: Hashable {
        let role: Role
        var className: ClassName?
    }

    let row: OneRoster.Row
    /// The user's row of `demographics.csv`.
    let facts: OneRoster.Row?
    private(set) var isPupil = false
    private(set) var isParent = false
    private(set) var posts: [Post] = []
    /// The user's OneRoster roles that map to none of our posts, as written.
    private(set) var otherRoles: [String] = []
    /// Whether the user has a role whose end date has passed.
    private(set) var hasEndedRole = false
    /// Whether `enabledUser=false` has cost the user a post or a child.
    private(set) var isLockedOut = false
    /// The classes of the type `homeroom` in which he learns.
    private(set) var homerooms: [OneRoster.Row] = []
    /// The other classes in which he learns.
    private(set) var groups: [OneRoster.Row] = []

    var name: PersonName {
        func line(_ column: String) -> String { row[column].split(whereSeparator: \.isWhitespace).joined(separator: " ") }
        return PersonName(surname: line("familyName"), given: line("givenName"), patronymic: line("middleName"))
    }

    var gender: Gender? {
        [row[OneRosterFile.Extra.sex], facts?["sex"] ?? ""].lazy.compactMap { Gender(rawValue: $0.lowercased()) }.first
    }

    /// The birth date as written; empty if no file has it.
    var birthDate: String { row[OneRosterFile.Extra.birthDate].isEmpty ? facts?["birthDate"] ?? "" : row[OneRosterFile.Extra.birthDate] }

    /// Whether the other system has curtailed the user's access.
    var isDisabled: Bool { row["enabledUser"].lowercased() == "false" }

    /// The user's grade; nil unless the row has exactly one and it is a number.
    var grade: Int? { row.list("grades").count == 1 ? Int(row["grades"]) : nil }

    /// The grade of the user's classes, for a row that names none; nil unless they all agree on one.
    var gradeOfGroups: Int? {
        let grades: Set<Int?> = Set((homerooms + groups).flatMap { $0.list("grades") }.map { Int($0) })
        return row["grades"].isEmpty && grades.count == 1 ? grades.first ?? nil : nil
    }

    /// All users of a ZIP, in its order, with the roles and enrollments that have not ended before a day.
    static func all(of zip: OneRoster, today: Day) -> [OneRosterUser] {
        func isOver(_ row: OneRoster.Row) -> Bool { zip.lastDay(of: row).map { $0 < today } ?? false }
        let roles = Dictionary(grouping: zip.rows(.roles)) { $0["userSourcedId"] }
        let enrollments = Dictionary(grouping: zip.rows(.enrollments)) { $0["userSourcedId"] }
        return zip.rows(.users).map { row in
            var user = OneRosterUser(row: row, facts: zip.row(row.id, of: .demographics))
            for role in zip.hasRoles ? roles[row.id] ?? [] : [row] {
                if isOver(role) { user.hasEndedRole = true } else { user.add(role: role) }
            }
            if user.isDisabled, user.isParent || !user.posts.isEmpty {
                user.isLockedOut = true
                user.isParent = false
                user.posts = []
            }
            for enrollment in enrollments[row.id] ?? [] where !isOver(enrollment) {
                if let group = zip.row(enrollment["classSourcedId"], of: .classes) { user.add(enrollment, in: group) }
            }
            return user
        }
    }

    /// Returns the school class named in the title or the code of a OneRoster class.
    static func className(of group: OneRoster.Row) -> ClassName? {
        let titles = [group["title"], group["classCode"]]
        let isHomeroom = group["classType"].lowercased() == "homeroom"
        return titles.lazy.compactMap { ClassTitle.find(in: $0) ?? (isHomeroom ? ClassName($0) : nil) }.first
    }

    private mutating func add(role: OneRoster.Row) {
        if let own = Role(rawValue: role[OneRosterFile.Extra.role]), Role.ofSchools.contains(own) {
            let post = Post(role: own, className: ClassName(role[OneRosterFile.Extra.schoolClass]))
            return own == .classTeacher && post.className == nil ? otherRoles.append(own.rawValue) : add(post)
        }
        switch role["role"].lowercased() {
        case "student": isPupil = true
        case "parent", "guardian": isParent = true
        case "teacher": add(Post(role: .subjectTeacher))
        case "principal": add(Post(role: .director))
        default: otherRoles.append(role["role"])
        }
    }

    private mutating func add(_ enrollment: OneRoster.Row, in group: OneRoster.Row) {
        let isHomeroom = group["classType"].lowercased() == "homeroom"
        switch enrollment["role"].lowercased() {
        case "student": if isHomeroom { homerooms.append(group) } else { groups.append(group) }
        case "teacher" where isHomeroom && enrollment["primary"].lowercased() != "false" && !posts.isEmpty:
            if let name = Self.className(of: group) { add(Post(role: .classTeacher, className: name)) }
        default: break
        }
    }

    private mutating func add(_ post: Post) {
        if !posts.contains(post) { posts.append(post) }
    }
}
