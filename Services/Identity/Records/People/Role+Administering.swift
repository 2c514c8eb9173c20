import Events

extension Role {
    /// Those who keep a school's roles, rules and log.
    static let administering: [Role] = [.curator, .director, .operatorOfSystem]
}
