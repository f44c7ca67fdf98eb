int visits = 3;
